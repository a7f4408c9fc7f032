"""Everyday Python: an ID is a named tuple. A helper object hands out the numbers of a block, and each block is twice as large as the last."""

from dataclasses import dataclass
from typing import NamedTuple

class ID(NamedTuple):
    node: str
    number: int

class Exhausted(Exception):
    pass

@dataclass
class Block:
    first: int = 0
    size: int = 0
    used: int = 0

    def take(self) -> int:
        if self.used == self.size:
            raise Exhausted
        self.used += 1
        return self.first + self.used - 1

class Node:
    durable = ["reserved"]

    def __init__(self) -> None:
        self.reserved = 0
        self.block = Block()

    def do_generate(self) -> None:
        try:
            number = self.block.take()
        except Exhausted:
            self.block = Block(first=self.reserved, size=max(16, 2 * self.block.size))
            self.reserved += self.block.size
            number = self.block.take()
        done(ID(self.id, number))
