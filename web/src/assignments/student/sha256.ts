// SHA-256 (FIPS 180-4). Browsers don't provide crypto.subtle over plain HTTP, where receipts must be checked too.

const primes: number[] = [];
for (let n = 2; primes.length < 64; n++) if (primes.every((p) => n % p !== 0)) primes.push(n);

/** The first 32 bits of a number's fractional part. */
const fraction = (x: number): number => ((x % 1) * 2 ** 32) | 0;
const rotate = (x: number, by: number): number => (x >>> by) | (x << (32 - by));
const roundConstants = primes.map((p) => fraction(Math.cbrt(p)));

/** The hash of a text's UTF-8, in hexadecimal. */
export function sha256(text: string): string {
  const bytes = new TextEncoder().encode(text), padded = new Uint8Array(Math.ceil((bytes.length + 9) / 64) * 64), view = new DataView(padded.buffer);
  padded.set(bytes);
  padded[bytes.length] = 0x80;
  view.setUint32(padded.length - 4, bytes.length * 8);

  let state = primes.slice(0, 8).map((p) => fraction(Math.sqrt(p)));
  const schedule = new Int32Array(64), word = (i: number): number => schedule[i] ?? 0;
  for (let block = 0; block < padded.length; block += 64) {
    let [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0, g = 0, h = 0] = state;
    for (let i = 0; i < 64; i++) {
      if (i < 16) schedule[i] = view.getInt32(block + 4 * i);
      else {
        const x = word(i - 15), y = word(i - 2);
        schedule[i] = word(i - 16) + (rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3)) + word(i - 7) + (rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10));
      }
      const t1 = h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + (roundConstants[i] ?? 0) + word(i);
      const t2 = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
      [h, g, f, e, d, c, b, a] = [g, f, e, (d + t1) | 0, c, b, a, (t1 + t2) | 0];
    }
    const sums = [a, b, c, d, e, f, g, h];
    state = state.map((x, i) => (x + (sums[i] ?? 0)) | 0);
  }
  return state.map((x) => (x >>> 0).toString(16).padStart(8, "0")).join("");
}
