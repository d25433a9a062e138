import script from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import { useData } from 'vitepress';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

/** The global that the script defines. */
declare const mermaid: {
    initialize(options: object): void;
    render(id: string, source: string): Promise<{ svg: string }>;
};

/** A diagram shrinks to fit the page, but below this scale it scrolls, so that its text stays legible. */
const MIN_SCALE = 0.6;

let loading: Promise<unknown> | undefined;
let count = 0;

/** Loads Mermaid's own bundle on the first page with a diagram. Bundling its sources would slow the build. */
function load(): Promise<unknown> {
    loading ??= new Promise((onload, onerror) => {
        document.head.append(Object.assign(document.createElement('script'), { src: script, onload, onerror }));
    });
    return loading;
}

export const MermaidDiagram = defineComponent({
    props: { source: { type: String, required: true } },
    setup(props) {
        const { isDark } = useData();
        const svg = ref('');
        async function draw(): Promise<void> {
            await load();
            mermaid.initialize({
                startOnLoad: false,
                theme: isDark.value ? 'dark' : 'neutral',
                themeVariables: isDark.value ? { noteTextColor: '#fff' } : {},
                sequence: { width: 110, actorMargin: 35, diagramMarginX: 8 },
            });
            svg.value = (await mermaid.render(`diagram-${count++}`, props.source)).svg;
        }
        onMounted(draw);
        watch(isDark, draw);
        return () => {
            const width = Number(/max-width: ([\d.]+)px/.exec(svg.value)?.[1] ?? 0);
            const content = h('div', { innerHTML: svg.value, style: { minWidth: `${width * MIN_SCALE}px` } });
            return h('div', { class: 'diagram', tabindex: 0 }, content);
        };
    },
});
