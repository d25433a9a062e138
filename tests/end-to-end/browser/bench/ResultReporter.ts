import type { FullResult, Reporter, TestCase, TestResult } from '@playwright/test/reporter';

export interface Measurement {
    readonly name: string;
    readonly unit: string;
    readonly value: number;
}

/** The annotation type that carries results from the benchmark worker process to the reporter. */
export const MEASUREMENT = 'measurement';

/** Prints the results as a table, like the Java `bench` command. */
export default class ResultReporter implements Reporter {
    private hasHead = false;

    onTestEnd(test: TestCase, result: TestResult): void {
        for (const error of result.errors) {
            console.error(`${test.title}: ${error.stack ?? error.message}`);
        }
        const measurements = result.annotations
            .filter(({ type }) => type === MEASUREMENT)
            .map(({ description }) => JSON.parse(description ?? '{}') as Measurement);
        if (!this.hasHead) {
            console.log(line('metric', 'unit', 'web UI'));
            this.hasHead = true;
        }
        for (const { name, unit, value } of measurements) {
            console.log(line(name, unit, format(value)));
        }
    }

    onEnd(result: FullResult): void {
        if (result.status !== 'passed') {
            console.error(`The benchmark ended with status ${result.status}.`);
        }
    }
}

function line(name: string, unit: string, value: string): string {
    return `${name.padEnd(72)}  ${unit.padEnd(8)}  ${value.padStart(9)}`;
}

/** Three significant digits; the measurements are no more precise than that. */
function format(value: number): string {
    return value.toLocaleString('en', { maximumSignificantDigits: 3 });
}
