import { Redis } from 'ioredis';

/**
 * Prevents unhandled rejections from ioredis commands that no code awaits. For example, ioredis
 * sends SUBSCRIBE again after it reconnects and discards the promise, which is rejected if the
 * client is closed before the reply arrives. A caller that awaits a command still gets its error.
 *
 * The prototype is patched because libraries create their own clients with `duplicate()`. The
 * patch is never removed, because those clients can outlive the tests.
 */
export function ignoreUnawaitedCommands(): void {
  // oxlint-disable-next-line typescript/unbound-method -- it is called with the right `this` below
  const { sendCommand } = Redis.prototype;
  Redis.prototype.sendCommand = function (command, stream) {
    command.promise.catch(() => {});
    return sendCommand.call(this, command, stream);
  };
}
