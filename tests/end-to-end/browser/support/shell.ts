import { execFile } from 'node:child_process';
import { delimiter, dirname } from 'node:path';
import { promisify } from 'node:util';
import type { Locator } from '@playwright/test';
import type { Agent } from './Agent';
import { EXECUTABLE } from './executable';

/** Runs the command that the UI shows, unchanged, in the shell of an operator who works with the given agent. */
export async function paste(command: Locator, agent: Agent): Promise<void> {
    const env = {
        ...process.env,
        PATH: dirname(EXECUTABLE) + delimiter + process.env.PATH,
        CONSUL_HTTP_ADDR: agent.url,
        CONSUL_HTTP_TOKEN: agent.options.token ?? '',
    };
    await promisify(execFile)('sh', ['-c', (await command.textContent()) ?? ''], { env });
}
