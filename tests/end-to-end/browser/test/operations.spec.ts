import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { READER } from '../data/access';
import { checkAppearance } from '../support/appearance';
import { expect, logIn, test } from '../support/test';

test("the overview shows doctor's findings and backups", async ({ page, launch }, testInfo) => {
    const [good, broken] = [testInfo.outputPath('good'), testInfo.outputPath('broken')];
    // A file blocks the second destination's directory.
    writeFileSync(broken, '');
    const agent = await launch({
        node: 'server-1',
        configuration: `snapshot_agent {
            embedded = true
            snapshot { interval = "5s", retain = 2 }
            backup_destinations { local_storage = [{ path = "${good}" }, { path = "${broken}" }] }
        }`,
    });
    await agent.ready();
    await expect.poll(() => agent.get('/v1/praetor/backup')).toHaveLength(2);
    await page.goto(`${agent.url}/ui/dc1/overview`);

    const backups = page.getByRole('list', { name: 'Backups' }).getByRole('listitem');
    await expect(backups.filter({ hasText: good })).toHaveText(/Passing.*Last snapshot \d+ s ago/);
    await expect(backups.filter({ hasText: broken })).toHaveText(/Critical.*No snapshot yet.+/);

    const findings = page.getByRole('list', { name: 'Doctor’s findings' });
    const reported = await agent.get<readonly { ID: string; Message: string; Fix: string }[]>('/v1/praetor/doctor');
    const [acl, leader] = ['acl', 'leader'].map((id) => reported.find(({ ID }) => ID === id));
    await expect(findings).toContainText(`Warning${acl?.Message}Fix: ${acl?.Fix}`);
    await expect(findings.getByText(`${leader?.Message}`)).toBeHidden();
    await findings.getByText(/checks passed/).click();
    await expect(findings.getByText(`${leader?.Message}`)).toBeVisible();
    await checkAppearance(page, 'overview-operations');

    rmSync(broken);
    mkdirSync(broken);
    await expect(async () => {
        await page.reload();
        await expect(backups).toHaveText([/Passing/, /Passing/], { timeout: 5000 });
    }).toPass();
});

test('the overview requests no operator data without the permission', async ({ page, aclAgent }) => {
    await logIn(page, READER);
    await page.goto(`${aclAgent.url}/ui/dc1/overview`);
    // A denied request would fail the test by logging to the console.
    await expect(page.getByRole('list', { name: 'Servers' })).toContainText('operator = "read"');
    await expect(page.getByRole('list', { name: 'Doctor’s findings' })).toHaveCount(0);
});

test('the overview shows redundancy zones and read replicas', async ({ page, launch }) => {
    const zones = 'autopilot { redundancy_zone_tag = "zone" }';
    const first = await launch({
        node: 'east-1',
        flags: ['-server', '-bootstrap', '-ui', '-node-meta=zone:east'],
        configuration: zones,
    });
    await first.ready();
    const flags = ['-server', `-retry-join=${first.lanAddress}`];
    await launch({ node: 'west-1', flags: [...flags, '-node-meta=zone:west'], configuration: zones });
    await launch({ node: 'replica-1', flags, configuration: `${zones}\nread_replica = true` });
    await page.goto(`${first.url}/ui/dc1/overview`);
    await expect(page.getByRole('list', { name: 'Redundancy zones' }).getByRole('listitem')).toHaveText(
        [/east1 of 1 server healthy · 1 voter/, /west1 of 1 server healthy/],
        { timeout: 90_000 },
    );
    const servers = page.getByRole('list', { name: 'Servers' }).getByRole('listitem');
    await expect(servers.filter({ hasText: 'west-1' })).toContainText('zone west');
    await expect(servers.filter({ hasText: 'replica-1' })).toContainText('read replica', { timeout: 60_000 });
    await checkAppearance(page, 'overview-zones');
});
