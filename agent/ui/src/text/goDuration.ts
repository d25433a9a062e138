/** Converts a duration such as `7d` to Go syntax, which has no unit for days. Pure. */
export function goDuration(text: string): string {
    return text.replace(/\s+/g, '').replace(/([\d.]+)d/g, (_, days: string) => `${Number(days) * 24}h`);
}
