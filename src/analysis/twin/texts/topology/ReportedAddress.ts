/** The address of a server, as far as a text reveals it. */
import { PORT_MAX } from '../../../../model/protocol/limits.ts';

export interface ReportedAddress {
  /** An IP address or a hostname, or null if it is unknown. */
  readonly host: string | null;
  readonly port: number | null;
}

export const NO_ADDRESS: ReportedAddress = { host: null, port: null };
/** Stands for an unknown host in generated sentinel.conf lines, which must have an address. */
export const ANY_HOST = '0.0.0.0';
export const LOOPBACK = '127.0.0.1';

/** Sentinel prints `?` and port 0 for an address that it has not learned. */
export function addressOf(host: string | undefined, port: string | undefined): ReportedAddress {
  const name = host?.replace(/^\[(.*)\]$/, '$1').toLowerCase() ?? '';
  const isKnown = /^[\w.:-]+$/.test(name) && name !== ANY_HOST;
  const isPort = /^\d+$/.test(port ?? '') && Number(port) > 0 && Number(port) <= PORT_MAX;
  return {
    host: !isKnown ? null : name === 'localhost' ? LOOPBACK : name,
    port: isPort ? Number(port) : null,
  };
}

/** Parses `host port`, as in `replicaof` and `sentinel monitor`. */
export function addressInDirective(value: string): ReportedAddress {
  const [host, port] = value.trim().split(/\s+/);
  return addressOf(host, port);
}

const LEADING = /^\s*(?:[a-z]+:\/\/(?:\S*@)?)?(\[[\da-f:.]+\]|[\w.-]+):(\d{1,5})(?![\w.])/i;

/** Parses the `host:port` or URL with which a prompt or the name of a source starts. */
export function leadingAddress(text: string): ReportedAddress | null {
  const [, host, port] = LEADING.exec(text) ?? [];
  return host === undefined ? null : addressOf(host, port);
}

export function isIp(host: string): boolean {
  return /^\d+(?:\.\d+){3}$|^[\da-f]*:[\da-f:.]+$/i.test(host);
}

export function isLoopback(host: string | null): boolean {
  return host !== null && (/^(?:::ffff:)?127\.[\d.]+$/.test(host) || host === '::1');
}

export function isSameAddress(a: ReportedAddress, b: ReportedAddress): boolean {
  return a.host !== null && a.port !== null && a.host === b.host && a.port === b.port;
}

/** Returns `host:port`, or only the host if the port is unknown, or null if the host is unknown. */
export function addressText({ host, port }: ReportedAddress): string | null {
  if (host === null || port === null) return host;
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
