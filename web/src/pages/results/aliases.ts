// Numbers students in a random order, for the aliases that replace their names.

import { Stored } from "../../clients/room-client/stored";
import type { Numbering } from "./rows";

interface Order {
  readonly salt: number;
  /** A student's number is the position of their key's hash. Names are not stored, since the teacher may delete them. */
  readonly hashes: readonly string[];
}

/** 64-bit FNV-1a. */
function hash(text: string): string {
  let sum = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) sum = BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n);
  return sum.toString(36);
}

const shuffled = <T>(all: readonly T[]): T[] => all.map((item) => ({ item, at: Math.random() })).sort((a, b) => a.at - b.at).map(({ item }) => item);

/** The numbering of a room or class, which this browser remembers. Students who arrive later get the next numbers. */
export function numbering(id: string): Numbering {
  const stored = new Stored<Order>(id, "aliases"), known = new Map<string, number>();
  return (keys) => {
    const fresh = keys.filter((key) => !known.has(key));
    if (fresh.length) {
      const order = stored.read() ?? { salt: Math.random(), hashes: [] }, hashes = [...order.hashes];
      for (const key of shuffled(fresh)) {
        const sum = hash(`${order.salt} ${key}`);
        known.set(key, hashes.indexOf(sum) + 1 || hashes.push(sum));
      }
      stored.write({ ...order, hashes });
    }
    return keys.map((key) => known.get(key) ?? 0);
  };
}
