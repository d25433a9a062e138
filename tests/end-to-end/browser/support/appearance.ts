import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, type Page } from '@playwright/test';
import type { AxeResults, RunOptions } from 'axe-core';
import { RESULTS } from './directories';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

const WIDTHS = { computer: { width: 1280, height: 800 }, phone: { width: 390, height: 844 } } as const;

/** Each variant, or with PRAETOR_SOAK=false, a sample that has both widths and both color schemes. */
const VARIANTS = (
    [
        { device: 'computer', colorScheme: 'light', inSample: true },
        { device: 'computer', colorScheme: 'dark', inSample: false },
        { device: 'phone', colorScheme: 'light', inSample: false },
        { device: 'phone', colorScheme: 'dark', inSample: true },
    ] as const
).filter(({ inSample }) => inSample || process.env.PRAETOR_SOAK !== 'false');

/**
 * Checks the open page in each variant: desktop and phone, light and dark. Each must fit the viewport width and have
 * no serious axe-core violations. Failures are soft, so the test continues. Saves screenshots to
 * `tests/end-to-end/target/browser/pictures`.
 */
export async function checkAppearance(page: Page, name: string): Promise<void> {
    const problems: string[] = [];
    for (const { device, colorScheme } of VARIANTS) {
        await page.setViewportSize(WIDTHS[device]);
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
        await page.screenshot({ path: `${RESULTS}/pictures/${name}-${device}-${colorScheme}.png` });
        const found = [...(await axeViolations(page)), ...(await overflowingElements(page))];
        problems.push(...found.map((problem) => `${device}, ${colorScheme}: ${problem}`));
    }
    expect.soft(problems, `${name}: no serious axe-core violations or horizontal overflow`).toEqual([]);
}

/** Checks that the page fits desktop and phone widths, and saves a screenshot of each. */
export async function fitsInAllWidths(page: Page, name: string): Promise<void> {
    const problems: string[] = [];
    for (const [device, size] of Object.entries(WIDTHS)) {
        await page.setViewportSize(size);
        await page.screenshot({ path: `${RESULTS}/pictures/${name}-${device}.png` });
        problems.push(...(await overflowingElements(page)).map((problem) => `${device}: ${problem}`));
    }
    expect.soft(problems, `${name}: no horizontal overflow`).toEqual([]);
}

/** Returns the serious and critical axe-core violations with the affected elements. */
async function axeViolations(page: Page): Promise<readonly string[]> {
    if (!(await page.evaluate(() => 'axe' in window))) {
        await page.evaluate(AXE);
    }
    // The other results are large, and slow to transfer.
    const violations = await page.evaluate(async (options) => {
        const { axe } = window as unknown as { axe: { run(options: RunOptions): Promise<AxeResults> } };
        return (await axe.run(options)).violations;
    }, RUN);
    return violations
        .filter(({ impact }) => impact === 'serious' || impact === 'critical')
        .flatMap(({ id, help, nodes }) => nodes.map(({ html }) => `${id} (${help}): ${html.slice(0, 200)}`));
}

/** The `region` rule examines every element, and its violations are never serious. */
const RUN: RunOptions = { resultTypes: ['violations'], rules: { region: { enabled: false } } };

/** Returns the elements that cause horizontal scrolling. */
async function overflowingElements(page: Page): Promise<readonly string[]> {
    return page.evaluate(() => {
        const root = document.documentElement;
        if (root.scrollWidth <= root.clientWidth) {
            return [];
        }
        const wide = [...document.body.querySelectorAll('*')].filter(
            (element) => element.getBoundingClientRect().right > root.clientWidth + 1,
        );
        return [
            `horizontal overflow, ${root.scrollWidth} pixels wide`,
            ...wide.slice(0, 5).map((element) => element.outerHTML.slice(0, 200)),
        ];
    });
}
