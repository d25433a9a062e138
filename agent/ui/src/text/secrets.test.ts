import { expect, it } from 'vitest';
import { MASK, maskSecrets } from './secrets';
import cases from './secrets.cases.txt?raw';

it.each(cases.split('\n').filter((line) => /^\w/.test(line)))('%s', (line) => {
    const [verdict, key = '', value = ''] = line.split(' | ');
    const masked = maskSecrets(key, value.replaceAll('\\n', '\n'));
    expect(masked === undefined ? 'plain' : 'secret').toBe(verdict);
    expect(masked ?? '').not.toContain('hunter2');
});

it('keeps the rest of a document readable', () => {
    expect(maskSecrets('a', '{"password": "x", "port": 1}')).toBe(`{"password": "${MASK}", "port": 1}`);
    expect(maskSecrets('a', 'token: x\nport: 1')).toBe(`token: ${MASK}\nport: 1`);
    expect(maskSecrets('a', 'postgres://app:x@db/shop')).toBe(`postgres://app:${MASK}@db/shop`);
});

it.each([
    'db:\n  password:\n  size: 20\n  secret: ""\n  tokens: []\n',
    'password =\n[pool]\nsize = 20',
    '# The private key, or <password>\n  size: 20',
    'security:\n  token:\n    inner:\n      validity: §\n  size: 20',
    'env:\r\n  - name: DB_PASSWORD\r\n    value: §\r\n  - name: SIZE\r\n    value: 20',
    '- password: §\n  size: 20',
    '<a><password>§</password><b name="password" value="§"/><size>20</size></a>',
    'dsn = "shop:§@tcp(db:3306)/shop"',
    'requirepass §\nport 6379',
    'a: -----BEGIN PRIVATE KEY-----§-----END PRIVATE KEY-----\nsize: 20',
])('masks exactly the secrets in %j', (template) => {
    const text = template.replaceAll('§', 'hunter2');
    expect(maskSecrets('a', text) ?? text).toBe(template.replaceAll('§', MASK));
});

it.each(['password: |\n  x\n\n  x', 'token = <<E\nx\nE', 'tokens {\n a = "}"\n b = "x"\n}', 'pw = """\nx\n"""'])(
    'shows what follows %j',
    (secret) => expect(maskSecrets('a', `${secret}\nsize = 20`)).toMatch(/^[^x]*\nsize = 20$/),
);

it('masks only the secret field, however long it is', () => {
    const secret = 'a\\"'.repeat(100_000);
    expect(maskSecrets('a', `{"password": "${secret}", "port": 1}`)).toBe(`{"password": "${MASK}", "port": 1}`);
});
