import { defineConfig } from '@playwright/test';
import { RESULTS } from './support/directories';

// Benchmarks the web UI: `npm run bench`. tests/bench/README.md describes the scenarios.
export default defineConfig({
    globalSetup: './support/executable.ts',
    testDir: 'bench',
    testMatch: '*.bench.ts',
    outputDir: `${RESULTS}/bench`,
    workers: 1,
    timeout: 1_200_000,
    reporter: [['./bench/ResultReporter.ts']],
});
