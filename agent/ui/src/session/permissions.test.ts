import { expect, it } from 'vitest';
import { reasonFor, toRollBack, toWrite, toWriteAny, toWriteFolder } from './permissions';

it('names the permission that a rollback needs', () => {
    const reason = (Name: string) => reasonFor(toRollBack({ Kind: 'config', Name }), true);
    expect(toRollBack({ Kind: 'key', Name: 'service-defaults/web' })).toEqual(toWrite('key', 'service-defaults/web'));
    expect(reason('service-router/a/b')).toBe('Your token needs service:write on “a/b”.');
    expect(reason('service-intentions/web')).toBe('Your token needs intention:write on “web”.');
    expect(reason('api-gateway/edge')).toBe('Your token needs mesh:write.');
});

it('explains alternatives, folders and unnamed targets', () => {
    expect(reasonFor([...toWriteFolder('app/'), ...toWriteAny('intention')], false)).toBe(
        'Log in with a token that has key:write on all keys under “app/” or intention:write on at least one service.',
    );
});
