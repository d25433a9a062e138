import { defineConfig } from '@playwright/test';
import { RESULTS } from './support/folders';

// Benchmarks the web UI: `npm run bench`. CONTRIBUTING.md explains the results.
export default defineConfig({
    globalSetup: './support/program.ts',
    testDir: 'bench',
    testMatch: '*.bench.ts',
    outputDir: `${RESULTS}/bench`,
    workers: 1,
    timeout: 1_200_000,
    reporter: [['./bench/Figures.ts']],
});
