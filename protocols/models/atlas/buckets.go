package atlas

import (
	"math/bits"

	"quorumlab/protocols/engine/say"
)

// Percentile timers use Spectator's PercentileBuckets. The boundaries, in nanoseconds, are the powers of 4, with increments of a third of
// each power in between.
const (
	bucketCount     = 276
	unitBuckets     = 14 // the boundaries 1 to 14 are 1 ns apart
	bucketsPerPower = 9  // buckets from one power of 4 to the next
)

// bucketOf returns the bucket that counts a duration. The duration is below that bucket's upper bound.
func bucketOf(nanoseconds int64) int {
	switch {
	case nanoseconds <= 0:
		return 0
	case nanoseconds <= 4:
		return int(nanoseconds)
	}
	shift := (bits.Len64(uint64(nanoseconds)) - 1) &^ 1
	base := int64(1) << shift
	first := unitBuckets + (shift/2-2)*bucketsPerPower
	if shift == 2 {
		first = 3
	}
	return min(first+int((nanoseconds-base)/(base/3))+1, bucketCount-1)
}

// bucketValue returns a bucket's upper bound in nanoseconds.
func bucketValue(bucket int) int64 {
	switch {
	case bucket < unitBuckets:
		return int64(bucket) + 1
	case bucket >= bucketCount-1:
		return 1<<63 - 1
	}
	power, third := (bucket-unitBuckets)/bucketsPerPower+2, (bucket-unitBuckets)%bucketsPerPower
	base := int64(1) << (2 * power)
	return base + int64(third)*(base/3)
}

// bucketTag returns the value of a bucket's percentile tag.
func bucketTag(bucket int) string {
	const digits = "0123456789ABCDEF"
	return say.Sprintf("T0%c%c%c", rune(digits[bucket>>8]), rune(digits[bucket>>4&15]), rune(digits[bucket&15]))
}

// parseBucketTag is the inverse of bucketTag. ok is false for any other tag.
func parseBucketTag(tag string) (bucket int, ok bool) {
	if len(tag) != 5 || tag[0] != 'T' {
		return 0, false
	}
	for _, c := range []byte(tag[1:]) {
		switch {
		case c >= '0' && c <= '9':
			bucket = bucket<<4 + int(c-'0')
		case c >= 'A' && c <= 'F':
			bucket = bucket<<4 + int(c-'A') + 10
		default:
			return 0, false
		}
	}
	return bucket, bucket < bucketCount
}

// percentile estimates a percentile, in seconds, from bucket counts. It interpolates linearly within a bucket.
func percentile(percent Number, in *[bucketCount]Number) Number {
	total := Number(0)
	for _, n := range in {
		total += n
	}
	if total == 0 {
		return noData
	}
	sum, below, from := Number(0), Number(0), int64(0)
	for bucket, n := range in {
		sum += n
		upTo, value := Number(scaled(int64(sum), int64(100*one), int64(total))), bucketValue(bucket)
		if upTo >= percent && upTo > below {
			return Number(scaled(from+scaled(value-from, int64(percent-below), int64(upTo-below)), 1, 1000))
		}
		below, from = upTo, value
	}
	return noData
}
