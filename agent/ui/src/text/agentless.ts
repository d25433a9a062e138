/** Whether this is the node that holds the cluster-owned instances. It is not a machine, and has no agent or address. */
export const isAgentless = (node: string) => node.toLowerCase() === 'agentless';
