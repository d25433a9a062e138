import { defineConfig } from 'vitest/config';

// The agent sets the document's <base> to the content path, so all URLs in the build are relative.
export default defineConfig(({ command }) => ({
    base: command === 'serve' ? '/ui/' : './',
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
    build: {
        target: 'es2022',
        assetsInlineLimit: 0,
        modulePreload: false,
        cssCodeSplit: false,
        emptyOutDir: true,
        // Warns when the bundle grows. The budget for all files together is 121 kB compressed.
        chunkSizeWarningLimit: 350,
    },
    // The tests cover pure functions, so they can share one process.
    test: { isolate: false, maxWorkers: 1, testTimeout: 60_000 },
    server: {
        // `npm run dev` serves the sources and proxies to a running agent. Set PRAETOR_ADDRESS to use another agent.
        proxy: { '/v1': process.env.PRAETOR_ADDRESS ?? 'http://127.0.0.1:8500' },
    },
}));
