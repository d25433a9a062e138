import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { EXECUTABLE, WARM_EXECUTABLE } from './executable';
import { freePorts } from './ports';

/** In milliseconds. */
const START_LIMIT = 120_000;

const running = new Set<ChildProcess>();

// Kills the agents if the test run is aborted.
process.on('exit', () => {
    for (const agent of running) {
        agent.kill('SIGKILL');
    }
});

export interface AgentOptions {
    /** The node name. */
    readonly node: string;
    readonly flags?: readonly string[];
    /** Additional configuration, in HCL. */
    readonly configuration?: string;
    /** The token secret that `put` and `get` send. */
    readonly token?: string;
    /** Whether to open the gRPC TLS port, which peering needs. */
    readonly acceptsPeers?: boolean;
    /** Whether the test kills or freezes this dev agent. An agent with `flags` always has its own process. */
    readonly needsProcess?: boolean;
}

/** A packaged agent running as a separate process on free ports of 127.0.0.1. The test that starts it must stop it. */
export class Agent {
    readonly url: string;
    /** The address that other agents join. */
    readonly lanAddress: string;
    /** The address that servers of other datacenters join. */
    readonly wanAddress: string;
    private process: ChildProcess | undefined;

    private constructor(
        readonly options: AgentOptions,
        private readonly folder: string,
        private readonly ports: readonly number[],
    ) {
        this.url = `http://127.0.0.1:${ports[0]}`;
        this.lanAddress = `127.0.0.1:${ports[2]}`;
        this.wanAddress = `127.0.0.1:${ports[3]}`;
    }

    /** Starts an agent (in dev mode by default) and waits until it has a leader. */
    static async start(options: AgentOptions): Promise<Agent> {
        const agent = await Agent.launch(options);
        await agent.ready();
        return agent;
    }

    /** Starts an agent without waiting for it. */
    static async launch(options: AgentOptions): Promise<Agent> {
        const agent = new Agent(options, mkdtempSync(join(tmpdir(), 'praetor-browser-')), await freePorts(5));
        agent.run();
        return agent;
    }

    /** Restarts the agent after `kill`, with the same ports and data directory. */
    async restart(): Promise<void> {
        this.run();
        await this.ready();
    }

    /** Sends SIGKILL. The launcher execs the agent, so the signal reaches it directly. */
    async kill(): Promise<void> {
        this.requireProcess();
        await this.end();
    }

    /** Freezes the process, as a long pause or a hung machine would, or lets it continue. */
    setFrozen(isFrozen: boolean): void {
        this.requireProcess();
        this.process?.kill(isFrozen ? 'SIGSTOP' : 'SIGCONT');
    }

    async stop(): Promise<void> {
        await this.end();
        rmSync(this.folder, { recursive: true, force: true });
    }

    /** The process ID, for measuring resource usage. */
    get pid(): number {
        return this.process?.pid ?? 0;
    }

    async get<T>(path: string): Promise<T> {
        return (await this.send('GET', path)).json() as Promise<T>;
    }

    /** Sends a PUT request, encoding an object body as JSON. Throws on any status other than 2xx. */
    async put(path: string, body: unknown = ''): Promise<string> {
        return (await this.send('PUT', path, body)).text();
    }

    /** Sends a request, by default with the agent's token. Throws on any status other than 2xx. */
    async send(method: string, path: string, body?: unknown, token = this.options.token): Promise<Response> {
        const headers = token === undefined ? {} : { 'X-Consul-Token': token };
        const sent = body === undefined || typeof body === 'string' ? body : JSON.stringify(body);
        const response = await fetch(this.url + path, { method, headers, ...(sent !== undefined && { body: sent }) });
        if (!response.ok) {
            throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
        }
        return response;
    }

    private get isWarm(): boolean {
        return WARM_EXECUTABLE !== EXECUTABLE && this.options.flags === undefined && !this.options.needsProcess;
    }

    private requireProcess(): void {
        if (this.isWarm) {
            throw new Error(`Agent ${this.options.node} has no process of its own. Launch it with needsProcess.`);
        }
    }

    private async end(): Promise<void> {
        const agent = this.process;
        if (agent !== undefined && agent.exitCode === null && agent.signalCode === null) {
            agent.kill(this.isWarm ? 'SIGINT' : 'SIGKILL');
            await once(agent, 'exit');
        }
    }

    private run(): void {
        const [http, server, lan, wan, grpcTls] = this.ports;
        const configuration = {
            node_name: this.options.node,
            bind_addr: '127.0.0.1',
            client_addr: '127.0.0.1',
            disable_update_check: true,
            performance: { raft_multiplier: 1 },
            ports: {
                http,
                server,
                serf_lan: lan,
                serf_wan: wan,
                dns: -1,
                grpc: -1,
                grpc_tls: this.options.acceptsPeers ? grpcTls : -1,
            },
        };
        const { flags = ['-dev'], configuration: extra = '' } = this.options;
        const log = openSync(this.log, 'a');
        this.process = spawn(
            this.isWarm ? WARM_EXECUTABLE : EXECUTABLE,
            [
                'agent',
                '-hcl',
                JSON.stringify(configuration),
                '-hcl',
                extra,
                '-data-dir',
                join(this.folder, 'data'),
                ...flags,
            ],
            { stdio: ['ignore', log, log] },
        );
        closeSync(log);
        running.add(this.process);
    }

    private get log(): string {
        return join(this.folder, 'log');
    }

    /** Waits until the agent has a leader. */
    async ready(): Promise<void> {
        const end = Date.now() + START_LIMIT;
        while (!(await this.isReady())) {
            const isOver = this.process?.exitCode !== null || Date.now() > end;
            if (isOver) {
                await this.end();
                throw new Error(`Agent ${this.options.node} failed to start:\n${readFileSync(this.log, 'utf8')}`);
            }
            await wait(50);
        }
    }

    /** Whether this agent (and not another on the same port) responds, has a leader and is in the catalog. */
    private async isReady(): Promise<boolean> {
        const { node } = this.options;
        try {
            const self = await this.get<{ Config: { NodeName: string } }>('/v1/agent/self');
            const leader = await this.get<string>('/v1/status/leader');
            const nodes = await this.get<readonly { Node: string }[]>('/v1/catalog/nodes');
            return self.Config.NodeName === node && leader !== '' && nodes.some((each) => each.Node === node);
        } catch {
            return false;
        }
    }
}
