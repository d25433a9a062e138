import { instance, register } from '../data/catalog';
import { checkAppearance } from '../support/appearance';
import { RESULTS } from '../support/directories';
import { expect, test } from '../support/test';

test('repeated changes and causes collapse, and a database in its other role is healthy', async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1' });
    await agent.ready();
    const open = (path: string) => page.goto(`${agent.url}/ui/dc1/${path}`);
    const verdict = page.getByRole('region', { name: 'Verdict' }).getByRole('heading');
    const causes = page.getByRole('list', { name: 'Causes' }).getByRole('listitem');

    await test.step('the other role', async () => {
        /** Reports what the checks of three databases would, given the role of each. */
        const report = async (...roles: string[]) => {
            for (const [number, actual] of roles.entries()) {
                for (const role of ['primary', 'replica']) {
                    const failure =
                        actual === 'stopped' ? 'connection refused' : `wrong role: the server is a ${actual}`;
                    const output = `PostgreSQL 10.0.0.${number}:5432: ${actual === role ? 'Success' : failure}`;
                    await register(
                        agent,
                        instance(`db-${number}`, `pg-${role}`, actual === role ? 'passing' : 'critical', output),
                    );
                }
            }
        };
        await report('primary', 'replica', 'replica');
        await open('services?filter=-consul');
        await expect(page.locator('.list-row')).toHaveText([
            /pg-primary2 in other rolePassing1 of 1/,
            /pg-replica1 in other rolePassing2 of 2/,
        ]);
        await page.screenshot({ path: `${RESULTS}/pictures/other-role-services.png` });
        await page.getByRole('link', { name: 'pg-primary' }).click();
        await expect(page.getByRole('row', { name: /Other role.*The database is a replica/ })).toHaveCount(2);
        await checkAppearance(page, 'other-role');
        await page.setViewportSize({ width: 1280, height: 800 });
        await open('overview');
        await expect(verdict).toHaveText('All checks are passing');
        await report('replica', 'replica', 'replica');
        await expect(causes).toHaveText([/Down.*pg-primary.*0 of 3 passing.*No database is a primary/]);
        await report('stopped', 'replica', 'replica');
        await expect(causes).toHaveText([/connection refused.*Down:pg-primary.*Degraded:pg-replica/]);
        await report('primary', 'replica', 'replica');
        await expect(verdict).toHaveText('All checks are passing');
    });

    await test.step('one cause at many addresses', async () => {
        for (let number = 1; number <= 13; number += 1) {
            const output = `address is not allowed by agentless.check_cidrs (10.0.2.${number * 7}:${9000 + number})`;
            await register(agent, instance(`app-${number}`, `app-${number}`, 'critical', output));
        }
        await expect(causes).toHaveText([/13 services.*with errors like this one.*check_cidrs/]);
    });

    await test.step('a busy key', async () => {
        await agent.put('/v1/kv/shop/pool', '5');
        await agent.put('/v1/kv/traffic/n', '0');
        for (let batch = 0; batch < 12; batch += 1) {
            await Promise.all(
                Array.from({ length: 50 }, (_, each) => agent.put('/v1/kv/traffic/n', `${batch} ${each}`)),
            );
        }
        await page.reload();
        await expect(page.getByRole('list', { name: 'Recent changes' })).toContainText(
            /traffic\/n updated 600 times.*shop\/pool created/,
        );
        await page.screenshot({ path: `${RESULTS}/pictures/collapsed-overview.png`, fullPage: true });

        await open('timeline?kind=keys');
        const records = page.getByRole('list', { name: /^History of/ }).getByRole('listitem');
        await expect(records).toHaveText([/traffic\/n updated 600 times/, /traffic\/n created/, /shop\/pool created/]);
        await records.first().getByRole('button', { name: 'Diff' }).click();
        await agent.put('/v1/kv/traffic/n', 'latest');
        await expect(records.first()).toHaveText(/601 times.*latest/);
        await checkAppearance(page, 'collapsed-timeline');
        await page.getByRole('link', { name: /601 times/ }).click();
        await expect(records).toHaveCount(100);

        await open('timeline?kind=keys&filter=-traffic');
        await expect(records).toHaveText([/shop\/pool created/]);
        await page.setViewportSize({ width: 1280, height: 800 });
        await open('kv/?filter=-traffic');
        await expect(page.locator('.list-row')).toHaveText(['shop/']);
        await page.getByRole('searchbox').fill('/ -traffic');
        await expect(page.getByRole('region', { name: /^Search results/ }).getByRole('link')).toHaveText(['shop/pool']);
    });
});
