import { isIp, isLoopback, type ReportedAddress } from './ReportedAddress.ts';

/** Whether two different addresses may lead to one server, such as its hostname and its IP address. */
export function mayBeOneServer(a: ReportedAddress, b: ReportedAddress): boolean {
  if (a.host === null || b.host === null || a.host === b.host || a.port !== b.port) return false;
  return (
    isIp(a.host) !== isIp(b.host) || isLoopback(a.host) !== isLoopback(b.host) || isShortName(a, b)
  );
}

/** Whether one of the hostnames is the other with a domain. */
export function isShortName(a: ReportedAddress, b: ReportedAddress): boolean {
  return `${a.host}`.startsWith(`${b.host}.`) || `${b.host}`.startsWith(`${a.host}.`);
}
