import { expect, it } from 'vitest';
import { compareVersions } from './version';

it('orders versions numerically', () => {
    const versions = ['1.21.0', '1.9.3', '', '1.21.0-rc1', '1.21', '0.1.0', '1.21.4'];
    expect(versions.sort(compareVersions)).toEqual(['', '0.1.0', '1.9.3', '1.21', '1.21.0-rc1', '1.21.0', '1.21.4']);
});
