import { found } from "./runs";

console.log(JSON.stringify(found()));
