import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from './directories';

/** The executable under test: PRAETOR_EXECUTABLE, or this checkout's launcher. */
export const EXECUTABLE = process.env.PRAETOR_EXECUTABLE ?? join(ROOT, 'praetor');

/** Runs before all tests, because the launcher rebuilds stale sources and that would exceed the test timeout. */
export default function build(): void {
    execFileSync(EXECUTABLE, ['version'], { stdio: ['ignore', 'ignore', 'inherit'] });
}
