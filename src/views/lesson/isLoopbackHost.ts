/** Whether a host name is a loopback address, which would not work from another device. */
export function isLoopbackHost(host: string): boolean {
  return /^(?:|localhost|.+\.localhost|127(?:\.\d+){3}|\[::1\])$/i.test(host);
}
