import { checkAppearance, fitsInAllWidths } from '../support/appearance';
import { expect, test } from '../support/test';

test('gateways show their instances, linked services, listeners and routes', async ({ page, launch }) => {
    const agent = await launch({ node: 'server' });
    await agent.ready();
    const services = [
        { Name: 'billing' },
        { Name: 'edge', Kind: 'api-gateway' },
        { Name: 'egress', Kind: 'terminating-gateway' },
        { Name: 'wan', Kind: 'mesh-gateway' },
    ];
    for (const service of services) {
        await agent.put('/v1/agent/service/register', { ...service, Port: 8443 });
    }
    const Rules = [{ Services: [{ Name: 'shop' }] }];
    const edge = { Kind: 'api-gateway', Name: 'edge', Listeners: [{ Name: 'web', Port: 8080, Protocol: 'http' }] };
    const entries = [
        { Kind: 'service-defaults', Name: 'shop', Protocol: 'http' },
        { Kind: 'terminating-gateway', Name: 'egress', Services: [{ Name: 'billing' }] },
        {
            Kind: 'ingress-gateway',
            Name: 'ingress',
            Listeners: [{ Port: 8080, Protocol: 'http', Services: [{ Name: 'shop', Hosts: ['shop.localhost'] }] }],
        },
        edge,
        { Kind: 'http-route', Name: 'store', Parents: [{ Name: 'edge', SectionName: 'web' }], Rules },
        { Kind: 'http-route', Name: 'typo', Parents: [{ Name: 'edge', SectionName: 'wbe' }], Rules },
    ];
    for (const entry of entries) {
        await agent.put('/v1/config', entry);
    }
    const rows = (name: string) => page.getByRole('list', { name }).getByRole('listitem');
    const openGateway = async (name: string) => {
        await page.goto(`${agent.url}/ui/dc1/gateways`);
        await page.getByRole('link', { name, exact: true }).click();
    };

    await page.goto(`${agent.url}/ui/dc1/gateways`);
    await expect(rows('Gateways')).toHaveText([
        /edge1 instanceAPI/,
        /egress1 instanceTerminating/,
        /ingress0 instancesIngress/,
        /wan1 instanceMesh/,
    ]);
    await fitsInAllWidths(page, 'gateways');
    await openGateway('edge');
    await expect(rows('Routes')).toHaveText([/^Boundstore.*on web, toshop$/, /^Not boundtypo.*toshop.+/]);
    await checkAppearance(page, 'gateway-listeners');
    const TLS = { Certificates: [{ Kind: 'inline-certificate', Name: 'absent' }] };
    await agent.put('/v1/config', {
        ...edge,
        Listeners: [...edge.Listeners, { Name: 'secure', Port: 8443, Protocol: 'http', TLS }],
    });
    await openGateway('edge');
    await expect(rows('Listeners')).toHaveText([/^Validweb.*:8080$/, /^Invalidsecure.*:8443.*certificate/]);
    await expect(rows('Listeners').filter({ hasText: 'TLS' })).toHaveText([/secure/]);
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.getByRole('link', { name: /^Instances/ }).click();
    await expect(page.locator('.list-row')).toContainText('127.0.0.1:8080, :8443');
    await agent.put('/v1/config', { ...edge, TLS: { Enabled: true } });
    await openGateway('edge');
    await expect(rows('Listeners')).toHaveText([/webhttpTLS/]);
    await openGateway('egress');
    await expect(rows('Linked services')).toHaveText([/^Passingbilling1 instance/]);
    await openGateway('ingress');
    await expect(rows('Linked services')).toHaveText([/shop0 instancesshop\.localhost:8080/]);
    await fitsInAllWidths(page, 'gateway-upstreams');
});
