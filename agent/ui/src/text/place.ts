/** Formats an address as `10.0.0.7:8080` or `[fd00::1]:80`, or returns the host alone if there is no port. Pure. */
export function placeOf(address: string, port = 0): string {
    const host = address.includes(':') ? `[${address}]` : address;
    return port === 0 ? address : `${host}:${port}`;
}
