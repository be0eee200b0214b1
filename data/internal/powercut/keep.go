package powercut

import "math/rand/v2"

// KeepSubset returns a KeepFunc that keeps change i completely if bit i is set,
// and otherwise drops it.
func KeepSubset(bits uint64) KeepFunc {
	return func(change, _ int) int {
		if change < 64 && bits>>change&1 == 1 {
			return sectorSize
		}
		return 0
	}
}

// KeepRandom returns a KeepFunc that keeps whole changes or single sectors at
// random. Each KeepFunc gets its own probability. If torn is set, some sectors
// are written only in part, which a correct disk never does.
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
