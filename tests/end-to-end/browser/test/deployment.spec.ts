import { instance, register } from '../data/catalog';
import { startPrefixProxy } from '../support/prefixProxy';
import { expect, test } from '../support/test';

test('the UI works under a path prefix, with the API next to it or at the root', async ({ page, launch, watch }) => {
    const agent = await launch({ node: 'below', configuration: 'ui_config { content_path = "/consul/ui/" }' });
    await agent.ready();
    await register(agent, instance('web-1', 'webshop', 'passing'));
    const proxy = await startPrefixProxy(agent);
    try {
        await page.goto(`${proxy.url}/consul/ui/dc1/services`);
        await expect(page.getByRole('row', { name: /webshop/ })).toBeVisible();
        expect(proxy.outside).toEqual([]);

        watch.expect(/404.*\/consul\/v1\/agent\/version/);
        await page.goto(`${agent.url}/consul/ui/dc1/services`);
        await expect(page.getByRole('row', { name: /webshop/ })).toBeVisible();
    } finally {
        proxy.close();
    }
});

test("the UI shows Praetor's version and commit", async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/services`);
    await expect(page.getByRole('navigation', { name: 'Main' })).toContainText(/Praetor \d+\.\d+\.\d+.*Commit \w+/);
});

test('the UI warns when servers belong to different Raft clusters', async ({ page, launch }) => {
    const flags = ['-server', '-bootstrap-expect=1', '-ui'];
    const [first, second] = await Promise.all([launch({ node: 'first', flags }), launch({ node: 'second', flags })]);
    await Promise.all([first.ready(), second.ready()]);
    await second.put(`/v1/agent/join/${first.lanAddress}`);
    await expect(async () => {
        await page.goto(`${first.url}/ui/dc1/services`);
        await expect(page.getByRole('alert')).toContainText('2 different Raft clusters', { timeout: 2000 });
    }).toPass();
});
