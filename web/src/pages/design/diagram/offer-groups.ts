// Sorts a box's offers by the arrow that each would draw or change.

interface Ends {
  readonly from: string;
  readonly to: string;
}

/** Groups offers by their two boxes. Offers keep their order, and groups have the order of their first offers. */
export function byArrow<T extends Ends>(offers: readonly T[]): (Ends & { offers: T[] })[] {
  const groups: (Ends & { offers: T[] })[] = [];
  for (const offer of offers) {
    const group = groups.find((g) => g.from === offer.from && g.to === offer.to);
    if (group) group.offers.push(offer);
    else groups.push({ from: offer.from, to: offer.to, offers: [offer] });
  }
  return groups;
}
