// Groups the offers of a database that two services can use. See design_offers_test.go.

import { byArrow } from "../../src/pages/design/diagram/offer-groups";

const offers = ["worker db write", "api db write", "api db claim", "worker db claim", "db worker feed", "worker api ask", "api db read"].map((words) => {
  const [from = "", to = "", how = ""] = words.split(" ");
  return { from, to, how };
});
for (const group of byArrow(offers)) console.log(`${group.from} ${group.to}: ${group.offers.map((o) => o.how).join(" ")}`);
