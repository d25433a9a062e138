import { defineConfig } from '@playwright/test';
import { browser } from './support/browser';
import { RESULTS } from './support/directories';

const isCi = process.env.CI !== undefined;

// Output goes to `tests/end-to-end/target/browser`: `report.xml` for BrowserTest, screenshots of every page in `pictures`, and a
// screenshot and, except in CI, a trace for each failed test. Open a trace with `npx playwright show-trace FILE`.
export default defineConfig({
    globalSetup: './support/executable.ts',
    testDir: 'test',
    outputDir: `${RESULTS}/failed`,
    fullyParallel: true,
    workers: 2,
    // Generous, so that tests also pass on a busy machine.
    timeout: 120_000,
    expect: { timeout: 20_000 },
    forbidOnly: isCi,
    reporter: [['list'], ['junit', { outputFile: `${RESULTS}/report.xml` }]],
    use: {
        launchOptions: browser(),
        screenshot: 'only-on-failure',
        // Recording a trace makes every test a third slower.
        trace: isCi ? 'off' : 'retain-on-failure',
        viewport: { width: 1280, height: 800 },
        locale: 'en-GB',
    },
});
