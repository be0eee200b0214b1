package meeting

import "slices"

func init() {
	sampleBodies = append(sampleBodies, func(r *harness) Body { return reversedNominees(r.m, "flag") })
	outcomeTable = append(outcomeTable,
		"nominees-ordered/1 +   RoundOpen opened issued entered unbalanced recounting differing")
	randomBodies["nominees-ordered/1"] = func(d generator) Body { return reversedNominees(d.r.m, d.title()) }
}

func reversedNominees(m *Meeting, election ID) NomineesOrdered {
	b := NomineesOrdered{Title: election}
	if t := m.Title(election); t != nil {
		for _, n := range slices.Backward(t.Nominees) {
			b.Nominees = append(b.Nominees, n.ID)
		}
	}
	return b
}
