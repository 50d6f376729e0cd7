/**
 * Replaces the passwords in a setup, because its link is printed. Equal passwords get the same
 * placeholder, so every login succeeds or fails as it did before.
 */
import { sha256 } from '../../base/sha256.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { mapPasswords } from './mapPasswords.ts';
import { PasswordPositions } from './PasswordPositions.ts';

export function withoutPasswords(setup: RunSetup): RunSetup {
  /** The key is the SHA-256 hash, which is all that some ACL rules give. */
  const placeholders = new Map<string, string>();
  const positions = new PasswordPositions((text, role) => {
    if (role === 'name' || role === 'data' || role === 'mention') return text;
    const hash = role === 'hash' ? text : sha256(text);
    if (!placeholders.has(hash)) placeholders.set(hash, `placeholder-${placeholders.size + 1}`);
    return placeholders.get(hash) as string;
  });
  return mapPasswords(setup, positions);
}
