/**
 * Finds where a field's value ends in a file of unknown format. In doubt it includes too much, because the value is to
 * be masked: an unclosed string or bracket runs to the end of the text. Pure.
 */

const STRING = /""".*?(?:"""|$)|'''.*?(?:'''|$)|"(?:[^"\\]|\\.)*"?|'(?:[^']|'')*'?/sy;
const HEREDOC = /<<[-~]?["']?(\w+)["']?\r?\n.*?(?:\n[ \t]*\1(?![^\r\n])|$)/sy;

/** What may follow a complete value. Other text, as in `{cipher}c2VjcmV0`, is a part of it. */
const DELIMITER = /[\]}]*,?(?:[\s"{]|\/?>|$)/y;

/** Returns the end of a sticky pattern's match at an offset. */
function endOf(pattern: RegExp, text: string, at: number): number | undefined {
    pattern.lastIndex = at;
    return pattern.test(text) ? pattern.lastIndex : undefined;
}

export function valueEnd(text: string, start: number): number {
    // JSON may put the value on the next line. An INI section or a quoted key there is no value.
    const first = endOf(/\s*(?=\{|\[[\s"{]|"[^"\n]*"(?!\s*:))/y, text, start) ?? start;
    const end = endOf(STRING, text, first) ?? endOf(HEREDOC, text, first) ?? bracketEnd(text, first);
    return end !== undefined && endOf(DELIMITER, text, end) !== undefined ? end : linesEnd(text, end ?? start);
}

function bracketEnd(text: string, start: number): number | undefined {
    if (text[start] !== '{' && text[start] !== '[') {
        return undefined;
    }
    let depth = 0;
    for (let at = start; at < text.length; at = endOf(STRING, text, at) ?? endOf(/ #.*/y, text, at) ?? at + 1) {
        depth += Number('{['.includes(text.charAt(at))) - Number('}]'.includes(text.charAt(at)));
        if (depth === 0) {
            return at + 1;
        }
    }
    return text.length;
}

/** An unquoted value continues after a backslash, and on the lines that are nested under its field. */
function linesEnd(text: string, start: number): number {
    const lineEnd = (from: number) => endOf(/[^\r\n]*/y, text, from) ?? from;
    const head = text.slice(text.lastIndexOf('\n', start - 1) + 1, start);
    const indent = head.search(/[^\s-]/);
    let end = lineEnd(start);
    let at = end;
    while (at < text.length && head[indent] !== '#') {
        const isContinued = text[at - 1] === '\\';
        const from = at + (text.startsWith('\r\n', at) ? 2 : 1);
        at = lineEnd(from);
        const line = text.slice(from, at);
        const depth = line.search(/\S/);
        if (isContinued || depth > indent || (depth === indent && /^\s*-(?: |$)/.test(line))) {
            end = at;
        } else if (depth >= 0 && line[depth] !== '#') {
            break;
        }
    }
    return end;
}

/** Returns a function that finds the end of an XML element's content from its start, if the element is closed. */
export function elementEnds(text: string): (start: number) => number | undefined {
    // Without this, every placeholder such as `<password>` would cost a search to the end.
    const lastEndTags = new Map([...text.matchAll(/<\/([\w:.-]+)>/g)].map((tag) => [tag[1], tag.index]));
    return (start) => {
        const [, slash, name] =
            /<(\/?)([\w:.-]+)(?:\s[^<]*)?>$/.exec(text.slice(Math.max(0, start - 500), start)) ?? [];
        if (slash) {
            return start;
        }
        return (lastEndTags.get(name) ?? -1) >= start ? text.indexOf(`</${name}>`, start) : undefined;
    };
}
