package powercut

import "math/rand/v2"

// KeepSubset returns a KeepFunc under which unsynced change i survives a power
// cut completely if bit i of the given mask is set. The other changes are lost.
func KeepSubset(bits uint64) KeepFunc {
	return func(change, _ int) int {
		if change < 64 && bits>>change&1 == 1 {
			return sectorSize
		}
		return 0
	}
}

// KeepRandom returns a KeepFunc under which whole unsynced changes, or single
// sectors of them, survive a power cut at random. Each KeepFunc gets its own
// probability. If the torn argument is true, some sectors are written only in
// part, which a correct disk never does.
func KeepRandom(random *rand.Rand, torn bool) KeepFunc {
	probability := []float64{0, 0.1, 0.5, 0.5, 0.9, 1}[random.IntN(6)]
	wholeChanges := random.IntN(2) == 0
	keptByChange := map[int]int{}
	return func(change, sector int) int {
		kept, known := keptByChange[change]
		if !known {
			kept = 0
			if random.Float64() < probability {
				kept = sectorSize
			}
			keptByChange[change] = kept
		}
		revisitsFirstSector := sector == 0 && known
		switch {
		case torn && random.IntN(4) == 0:
			return random.IntN(sectorSize)
		case wholeChanges || revisitsFirstSector:
			return kept
		case random.Float64() < probability:
			return sectorSize
		}
		return 0
	}
}
