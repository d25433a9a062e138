const PLACE = /\{\{\s*([\w.]+)\s*\}\}/g;

/**
 * Fills in placeholders such as {{Service.Name}} in a dashboard URL. Returns undefined unless the result is an HTTP or
 * HTTPS URL. Pure.
 */
export function dashboardAddress(template: string, values: Readonly<Record<string, string>>): string | undefined {
    const address = template.replace(PLACE, (_, name) => encodeURIComponent(values[name] ?? ''));
    return /^https?:\/\//i.test(address) && URL.canParse(address) ? address : undefined;
}
