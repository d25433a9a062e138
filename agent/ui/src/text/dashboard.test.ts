import { expect, it } from 'vitest';
import { dashboardAddress } from './dashboard';

it.each([
    ['https://graphs/d/x?var-service={{Service.Name}}', 'https://graphs/d/x?var-service=a%20%26%20b'],
    ['https://graphs/{{ Datacenter }}/{{Nobody.Knows}}', 'https://graphs/dc1/'],
    ['javascript:alert(1)', undefined],
    ['https://', undefined],
])('%s', (template, expected) => {
    expect(dashboardAddress(template, { 'Service.Name': 'a & b', Datacenter: 'dc1' })).toBe(expected);
});
