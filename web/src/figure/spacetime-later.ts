// The parts of the space-time diagram that its first render doesn't need: overlay layers, network partitions and pointer input.

export { cutsOf } from "../model/engine/network-cuts";
export { Over, type Layer } from "../drawing/draw/over";
export { TimeHands } from "./spacetime-drag";
