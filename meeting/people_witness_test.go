package meeting

func init() {
	named := PledgeWitnessNamed{Who: "Tạ Văn Mẫu"}
	goldenRecords["every-witness"] = func(r *harness) {
		r.do(Created{defaultSetup()}, named, PledgeWitnessNamed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return named })
	outcomeTable = append(outcomeTable, "pledge-witness-named/1 +   + finishing")
	randomBodies[named.Kind()] = func(d generator) Body { return PledgeWitnessNamed{Who: d.text()} }
}
