import { createHash, createSign, generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

const keys = generateKeyPairSync('rsa', { modulusLength: 2048 });

/** An OpenID Connect provider on 127.0.0.1. Its login page has the links Allow and Deny. */
export class IdentityProvider {
    private readonly server = createServer((request, response) => void this.handle(request, response));
    /** The authorization request of each unused code. */
    private readonly codes = new Map<string, URLSearchParams>();

    static async start(): Promise<IdentityProvider> {
        const provider = new IdentityProvider();
        await once(provider.server.listen(0, '127.0.0.1'), 'listening');
        return provider;
    }

    get url(): string {
        return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
    }

    close(): void {
        this.server.closeAllConnections();
        this.server.close();
    }

    private async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
        const { pathname, searchParams } = new URL(request.url ?? '', this.url);
        const json = (body: object, status = 200) =>
            response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
        if (pathname === '/.well-known/openid-configuration') {
            json({
                issuer: this.url,
                authorization_endpoint: `${this.url}/authorize`,
                token_endpoint: `${this.url}/token`,
                jwks_uri: `${this.url}/keys`,
            });
        } else if (pathname === '/keys') {
            json({ keys: [keys.publicKey.export({ format: 'jwk' })] });
        } else if (pathname === '/authorize') {
            response.writeHead(200, { 'Content-Type': 'text/html' }).end(this.loginPage(searchParams));
        } else if (pathname === '/token') {
            const id_token = this.redeem(new URLSearchParams(await text(request)));
            id_token
                ? json({ id_token, access_token: 'unused', token_type: 'Bearer' })
                : json({ error: 'invalid_grant' }, 400);
        } else {
            response.writeHead(204).end();
        }
    }

    private loginPage(request: URLSearchParams): string {
        const code = randomUUID();
        this.codes.set(code, request);
        const link = (name: string, result: Record<string, string>) =>
            `<a href="${request.get('redirect_uri')}?${new URLSearchParams({ ...result, state: request.get('state') ?? '' })}">${name}</a>`;
        return `${link('Allow', { code })} ${link('Deny', { error: 'access_denied', error_description: '<b>Not today</b>' })}`;
    }

    /** Returns an ID token if the code, redirect URI and PKCE verifier match the authorization request. */
    private redeem(form: URLSearchParams): string | undefined {
        const code = form.get('code') ?? '';
        const request = this.codes.get(code);
        this.codes.delete(code);
        const challenge = createHash('sha256')
            .update(form.get('code_verifier') ?? '')
            .digest('base64url');
        if (request?.get('code_challenge') !== challenge || request.get('redirect_uri') !== form.get('redirect_uri')) {
            return undefined;
        }
        const iat = Math.floor(Date.now() / 1000);
        const claims = {
            iss: this.url,
            sub: 'ada',
            aud: request.get('client_id'),
            nonce: request.get('nonce'),
            iat,
            exp: iat + 600,
        };
        const signed = [{ alg: 'RS256' }, claims]
            .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
            .join('.');
        return `${signed}.${createSign('sha256').update(signed).sign(keys.privateKey, 'base64url')}`;
    }
}
