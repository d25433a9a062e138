import { expect, it } from 'vitest';
import { compareVersions, isVersion, memberVersion } from './version';

it('tells the releases of a mixed cluster apart', () => {
    const build = '1.21.4:00000000';
    const versions = [
        { build, praetor_build: '0.2.0+abc' },
        { build, praetor_build: '' },
    ]
        .map(memberVersion)
        .concat(memberVersion({ build }));
    expect(versions).toEqual(['0.2.0+abc', 'Earlier Praetor', 'Consul 1.21.4']);
    expect(versions.filter((version) => isVersion(version, '1.21'))).toEqual(['Consul 1.21.4']);
});

it('orders versions numerically', () => {
    const versions = ['1.21.0', '1.9.3', '', '1.21.0-rc1', '1.21', '0.1.0', '1.21.4'];
    expect(versions.sort(compareVersions)).toEqual(['', '0.1.0', '1.9.3', '1.21', '1.21.0-rc1', '1.21.0', '1.21.4']);
});
