import type { BrowserContext, Request } from '@playwright/test';

/**
 * Records behavior that no page may show: console output, uncaught errors, and requests to any host but its own agent.
 * Owned by one test.
 */
export class Watch {
    readonly violations: string[] = [];
    private readonly expected: RegExp[] = [];

    constructor(context: BrowserContext) {
        context.on('console', (message) => {
            const place = `${message.location().url} on ${message.page()?.url()}`;
            this.add(`console ${message.type()}: ${message.text()} (${place})`);
        });
        context.on('weberror', (violation) => this.add(`uncaught: ${violation.error().stack}`));
        context.on('request', (request) => {
            if (!isToOwnAgent(request)) {
                this.add(`request to ${request.url()}`);
            }
        });
    }

    /** Allows output that a test causes on purpose. Browsers log every error response to the console. */
    expect(text: RegExp): void {
        this.expected.push(text);
    }

    private add(text: string): void {
        if (!this.expected.some((each) => each.test(text))) {
            this.violations.push(text);
        }
    }
}

function isToOwnAgent(request: Request): boolean {
    const { protocol, hostname, origin } = new URL(request.url());
    if (protocol === 'data:' || protocol === 'blob:') {
        return true;
    }
    return request.isNavigationRequest() ? hostname === '127.0.0.1' : origin === new URL(request.frame().url()).origin;
}
