import { type Braces, type Diagnostic, HclError, type Item, parseHcl, type Token, textOf, type Value } from './hcl';

/**
 * Validates policy rules during editing. Servers also reject every error reported here. Warnings cover rules that
 * servers accept but that have no effect. Pure.
 */

const WHOLE = ['acl', 'keyring', 'mesh', 'operator', 'peering'];
const NAMED = ['agent', 'event', 'key', 'node', 'query', 'service', 'session'];
const ENTERPRISE = [
    'identity',
    'identity_prefix',
    'namespace',
    'namespace_prefix',
    'partition',
    'partition_prefix',
    'sentinel',
];
const LEVELS = ['deny', 'read', 'write'];

export function checkRules(text: string): readonly Diagnostic[] {
    let items: readonly Item[];
    try {
        items = parseHcl(text);
    } catch (diagnostic) {
        if (diagnostic instanceof HclError) {
            return [{ ...span(diagnostic.token), message: diagnostic.message, isHint: false }];
        }
        throw diagnostic;
    }
    const diagnostics: Diagnostic[] = [];
    const report = (token: Token, message: string, isHint = false) =>
        diagnostics.push({ ...span(token), message, isHint });
    if (!text.trimStart().startsWith('{')) {
        checkRepeats(items, report);
    }
    for (const item of items) {
        checkRule(item, report);
    }
    return diagnostics.sort((a, b) => a.at - b.at);
}

type Report = (token: Token, message: string, isHint?: boolean) => void;

function span({ at, text }: Token): { at: number; end: number } {
    return { at, end: at + Math.max(1, text.length) };
}

/** A key can be assigned only once per block, but blocks can repeat. */
function checkRepeats(items: readonly Item[], report: Report): void {
    const seen = new Set<string>();
    for (const { keys, value, isAssigned } of items) {
        const [first] = keys;
        if (isAssigned && seen.has(first.text)) {
            report(first, `${first.text} is already set.`);
        }
        if (isAssigned) {
            seen.add(first.text);
        }
        for (const braces of allBraces(value)) {
            checkRepeats(braces.items, report);
        }
    }
}

function allBraces(value: Value): readonly Braces[] {
    return 'items' in value ? [value] : 'values' in value ? value.values.flatMap(allBraces) : [];
}

function checkRule({ keys, value }: Item, report: Report): void {
    const [first, ...names] = keys;
    const word = textOf(first).toLowerCase();
    const resource = word.replace(/_prefix$/, '');
    if (WHOLE.includes(word)) {
        if (names.length > 0 || 'items' in value || 'values' in value) {
            report(first, `This rule does not take a name: ${word} = "read"`);
        } else if (textOf(value) !== '' && value.text !== 'null') {
            checkLevel(value, LEVELS, report);
        }
    } else if (NAMED.includes(resource)) {
        checkNamed(resource, first, names, value, report);
    } else {
        const known = [...WHOLE, ...NAMED].sort().join(', ');
        const message = ENTERPRISE.includes(word)
            ? `${word} is a Consul Enterprise feature and has no effect.`
            : `Unknown rule ${word} has no effect. Valid rules: ${known}.`;
        report(first, message, true);
    }
}

/** Names can also be nested in braces or brackets, as JSON requires: `key { "a" { … } }`. */
function checkNamed(resource: string, first: Token, names: readonly Token[], value: Value, report: Report): void {
    if (names.length === 0) {
        if (!('items' in value || 'values' in value)) {
            report(first, `Expected a name and braces: ${first.text} "a" { policy = "read" }`);
            return;
        }
        for (const braces of allBraces(value)) {
            for (const item of braces.items) {
                const [name, ...more] = item.keys;
                if (more.length === 0 && !('items' in item.value || 'values' in item.value)) {
                    // Servers accept this as a rule for a resource named "policy".
                    const isTaken = textOf(name).toLowerCase() === 'policy';
                    report(first, `Missing name: ${first.text} "a" { policy = "read" }`, isTaken);
                    if (isTaken) {
                        checkLevel(item.value, levelsOf(resource), report);
                    }
                    continue;
                }
                checkNamed(resource, first, [name, ...more], item.value, report);
            }
        }
        return;
    }
    const [, second] = names;
    if (second !== undefined) {
        report(second, 'A rule takes only one name.');
        return;
    }
    for (const braces of allBraces(value)) {
        checkBody(resource, first, braces, report);
    }
}

function checkBody(resource: string, first: Token, { items }: Braces, report: Report): void {
    let hasPolicy = false;
    for (const { keys, value } of items) {
        const [key] = keys;
        const word = textOf(key).toLowerCase();
        if (word === 'policy' || (word === 'intentions' && resource === 'service')) {
            checkLevel(value, word === 'policy' ? levelsOf(resource) : LEVELS, report);
            hasPolicy ||= word === 'policy';
        } else {
            report(key, `${word} has no effect in ${resource} rules.`, true);
        }
    }
    if (!hasPolicy) {
        report(first, `Missing access level, such as policy = "read"`);
    }
}

function levelsOf(resource: string): readonly string[] {
    return resource === 'key' ? ['deny', 'list', 'read', 'write'] : LEVELS;
}

function checkLevel(value: Value, levels: readonly string[], report: Report): void {
    const choices = levels.map((level) => `"${level}"`).join(', ');
    if ('items' in value || 'values' in value) {
        report(value.at, `Expected one of ${choices}.`);
        return;
    }
    const level = textOf(value);
    if (!levels.includes(level.toLowerCase())) {
        report(value, `Expected one of ${choices}.`);
    } else if (level !== level.toLowerCase()) {
        report(value, `Use lowercase, or the rule may have no effect.`, true);
    }
}

/** Returns the 1-based line and column of an offset, counted as servers do. */
export function placeOf(text: string, at: number): { line: number; column: number } {
    const before = text.slice(0, at);
    const start = before.lastIndexOf('\n') + 1;
    return { line: before.split('\n').length, column: [...before.slice(start)].length + 1 };
}
