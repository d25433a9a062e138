import { describe, expect, it } from 'vitest';
import { highlightLines } from './highlight';
import { FORMATS, type Format } from './languages';

/** Returns the highlighted tokens with their kinds, such as `name:port`. */
function marked(text: string, format: Format): string[] {
    return highlightLines(text.split('\n'), format).flatMap(({ tokens }) =>
        tokens.filter(({ kind }) => kind).map(({ text, kind }) => `${kind}:${text.trim()}`),
    );
}

const SAMPLES: Record<Format, string> = {
    text: 'plain "text" 12 # no comment',
    json: '{"a\\"b": [1, -2.5e3, true], "c" : "d:e", "f": null}',
    jsonc: '// a\n{"b": /* c\nd */ [1,]}',
    yaml: 'a: b # c\nlist:\n  - name: "x # y"\n    on: true\n    port: 8080\nscript: |\n  key: no\n\n  end\nlast: &anchor 1',
    hcl: 'service "web" { // c\n  port = 8080\n  text = <<EOT\n  a = 1\nEOT\n  /* b\n  c */ on = true\n}',
    toml: '[a.b]\nkey = "x" # c\ntext = """\na = 1\n""" \nday = 2026-01-02',
    xml: '<!-- a\nb --><log level="info">5 &amp; "six"</log>',
    shell: '#!/bin/sh\nexport A=1\nif [ "$A" ]; then echo "two\nlines" $B; fi\ncat <<EOF\nif\nEOF',
    ruby: "=begin\nif\n=end\ndef a(b: 1)\n  :c # d\n  @e = 'f'\nend",
    python: '@once\ndef a():\n    """b\n    c"""\n    return f"{d}" # e',
    ini: '; a\n[b]\nc.d = e # f\ng: true',
};

describe('syntax highlighting', () => {
    it.each<[Format, string]>([
        ['text', ''],
        ['json', 'name:"a\\"b" number:1 number:-2.5e3 word:true name:"c" text:"d:e" name:"f" word:null'],
        [
            'yaml',
            'name:a comment:# c name:list name:name text:"x # y" name:on word:true name:port number:8080 name:script text:| text:key: no text:end name:last word:&anchor number:1',
        ],
        [
            'hcl',
            'word:service text:"web" comment:// c name:port number:8080 name:text text:<<EOT text:a = 1 text:EOT comment:/* b comment:c */ name:on word:true',
        ],
        [
            'toml',
            'word:[a.b] name:key text:"x" comment:# c name:text text:""" text:a = 1 text:""" name:day number:2026-01-02',
        ],
        ['xml', 'comment:<!-- a comment:b --> word:<log name:level text:"info" word:> number:&amp; word:</log>'],
        [
            'shell',
            'comment:#!/bin/sh word:export name:A number:1 word:if text:"$A" word:then text:"two text:lines" name:$B word:fi text:<<EOF text:if text:EOF',
        ],
        [
            'ruby',
            "comment:=begin comment:if comment:=end word:def name:b: number:1 name::c comment:# d name:@e text:'f' word:end",
        ],
        ['python', 'name:@once word:def text:"""b text:c""" word:return text:f"{d}" comment:# e'],
        ['ini', 'comment:; a word:[b] name:c.d name:g'],
    ])('tokenizes %s', (format, expected) => {
        expect(marked(SAMPLES[format], format).join(' ')).toBe(expected);
    });

    it.each(FORMATS)('preserves all text in %s', (format) => {
        const all = [...Object.values(SAMPLES), '"\\', "'''", '<<', '\t "a', '😀 # ', '"'.repeat(40), '<'.repeat(300)];
        for (const text of all) {
            const lines = text.split('\n');
            expect(
                highlightLines(lines, format).map(({ tokens }) => tokens.map((token) => token.text).join('')),
            ).toEqual(lines);
        }
    });
});
