package meeting

func init() {
	goldenRecords["every-award-motion"] = func(r *harness) {
		r.beginWithOffices()
		r.do(outcomeOf("r1", "Tặng Cờ cho Trạm Bãi Sậy", WordCarried), Closed{}, AwardMotionMarked{"r1"})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return AwardMotionMarked{"r1"} })
	outcomeTable = append(outcomeTable,
		"award-motion-marked/1 Unknown   + hands handed called asked   WrongMethod opened issued entered unbalanced "+
			"recounting differing decided tied short settled voided finishing adjourned")
	randomBodies["award-motion-marked/1"] = func(d generator) Body { return AwardMotionMarked{d.likelyOpenRound()} }
}
