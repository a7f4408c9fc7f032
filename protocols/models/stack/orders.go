package stack

import (
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// products lists what the shop sells.
func products() [4]string { return [4]string{"chair", "lamp", "sofa", "table"} }

// itemIndex returns an item's index in products.
func itemIndex(item string) int {
	for i, name := range products() {
		if name == item {
			return i
		}
	}
	return 0
}

// books is a set of order IDs for each product. Updates allocate new slices, so a copy in a message never changes.
type books [4]numbers

// add inserts an order and reports whether it is new.
func (b *books) add(item string, order int) bool {
	if b.has(item, order) {
		return false
	}
	of := &b[itemIndex(item)]
	*of = of.union(numbers{{order, order}})
	return true
}

func (b *books) has(item string, order int) bool {
	for _, s := range b[itemIndex(item)] {
		if s.First <= order && order <= s.Last {
			return true
		}
	}
	return false
}

// each calls visit for every order.
func (b *books) each(visit func(item string, order int)) {
	for i, item := range products() {
		for _, s := range b[i] {
			for order := s.First; order <= s.Last; order++ {
				visit(item, order)
			}
		}
	}
}

func (b *books) sold(item string) int { return b[itemIndex(item)].count() }

func (b *books) count() (all int) {
	for i := range b {
		all += b[i].count()
	}
	return all
}

// union returns the orders that are in either set.
func (b books) union(other books) books {
	for i := range b {
		b[i] = b[i].union(other[i])
	}
	return b
}

// countMissing returns how many orders in other are not in b.
func (b books) countMissing(other books) int {
	both := b.union(other)
	return both.count() - b.count()
}

// orderCount formats a count, as in "1 order".
func orderCount(orders int) string { return say.Count(orders, "order", "orders") }

// numbers is a set of integers, stored as sorted, disjoint ranges.
type numbers []stretch

type stretch struct {
	First, Last int `id:"true"`
}

func (n numbers) count() (all int) {
	for _, s := range n {
		all += s.Last - s.First + 1
	}
	return all
}

func (n numbers) union(other numbers) numbers {
	all := append(append(make(numbers, 0, len(n)+len(other)), n...), other...)
	order.Sort(len(all), func(i, j int) bool { return all[i].First < all[j].First }, func(i, j int) { all[i], all[j] = all[j], all[i] })
	var joined numbers
	for _, s := range all {
		if last := len(joined) - 1; last >= 0 && s.First <= joined[last].Last+1 {
			joined[last].Last = max(joined[last].Last, s.Last)
		} else {
			joined = append(joined, s)
		}
	}
	return joined
}
