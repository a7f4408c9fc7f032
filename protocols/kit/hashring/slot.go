package hashring

import "strings"

// Slot returns a key's hash slot in [0, slots). Redis Cluster has 16,384 slots. If the key contains a hash tag in braces, only the first
// tag is hashed: {ann}:cart and {ann}:orders share a slot.
func Slot(key string, slots int) int {
	if _, rest, found := strings.Cut(key, "{"); found {
		if tag, _, closed := strings.Cut(rest, "}"); closed && tag != "" {
			key = tag
		}
	}
	return int(CRC16(key)) % slots
}

// CRC16 is the XMODEM CRC: polynomial x¹⁶+x¹²+x⁵+1, initial value 0.
func CRC16(text string) uint16 {
	var crc uint16
	for i := range len(text) {
		crc ^= uint16(text[i]) << 8
		for range 8 {
			if carry := crc&0x8000 != 0; carry {
				crc = crc<<1 ^ 0x1021
			} else {
				crc <<= 1
			}
		}
	}
	return crc
}
