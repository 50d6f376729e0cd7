/** Prompts before a command that was copied from a terminal. */

/** redis-cli's: `127.0.0.1:7000> `, `[::1]:7000[2]> `, `redis redis.sock(TX)> `, `not connected> `. */
export const PROMPT =
  /^(?:redis )?(?:(?<address>\[[0-9a-f:.%]+\]:\d+|[\w.-]+:\d+|\/\S+?)|not connected|redis)(?:\[(?<db>\d+)\])?(?:\(TX\))?> ?(?<typed>.*)$/i;

/** A shell's, if any, before a call of redis-cli: `$ `, `user@host:~# `, `PS C:\> `. */
export const SHELL =
  /^(?:([^"'|;&]*[$#%>]) *)?(?:sudo +)?(?:\S*\/)?redis-cli(?:\.exe)?(?:\s+(.*))?$/;
