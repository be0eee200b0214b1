package meeting

func init() {
	headed := ScoresEntered{
		Scores:   []Score{{"u5", "c1", CrossChecked, pointsPtr(8025)}, {"u5", "c1", SelfScored, pointsPtr(8100)}},
		Headings: ScoreHeadings{Own: "Tự chấm", Given: "Cụm chấm", Total: "Tổng cộng"},
	}
	goldenRecords["every-score-heading"] = func(r *harness) {
		r.do(Created{defaultSetup()}, CriteriaSet{Criteria: sampleCriteria()}, headed)
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return headed })
	outcomeTable = append(outcomeTable, "scores-entered/2 +")
	randomBodies[headed.Kind()] = func(d generator) Body {
		b := randomBodies["scores-entered/1"](d).(ScoresEntered)
		b.Headings = headed.Headings
		return b
	}
}
