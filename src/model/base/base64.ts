/** Base64 for binary strings, and base64url without padding (RFC 4648, section 5) for links. */
import { toBinaryString, toByteArray } from './utf8.ts';

// Browsers and Node both have these functions, but the language's own library does not declare them.
declare const atob: (base64: string) => string;
declare const btoa: (bytes: string) => string;

export const toBase64 = (bytes: string): string => btoa(bytes);

/** Returns null if the text is not Base64. */
export function fromBase64(text: string): string | null {
  try {
    return atob(text);
  } catch {
    return null;
  }
}

export function toBase64Url(bytes: Uint8Array): string {
  return btoa(toBinaryString(bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Returns null if the text is not base64url. */
export function fromBase64Url(text: string): Uint8Array | null {
  if (/[^\w-]/.test(text) || text.length % 4 === 1) return null;
  return toByteArray(atob(text.replaceAll('-', '+').replaceAll('_', '/')));
}
