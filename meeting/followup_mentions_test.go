package meeting

func init() {
	mentions := mentionsCarried{Owner: []ID{"typed"}, Due: []ID{"typed"}}
	goldenRecords["every-next-page"] = func(r *harness) {
		action := NewDirective{ID: "typed", Text: "Lan đặt phòng trước 15/1", Owner: "Lan", Due: "2021-01-15"}
		r.do(Created{defaultSetup()}, AgendaLeftOpen{}, DefaultsMarked{Proposed: []Default{DefaultAgenda}})
		r.do(FollowUpsCarried{[]CarriedFollowUp{{NewDirective: action, Origin: "Cuộc họp trước"}}}, mentions)
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return mentionsCarried{Owner: []ID{"f1"}} })
	outcomeTable = append(outcomeTable, "mentions-carried/1 +")
	randomBodies["mentions-carried/1"] = func(generator) Body { return mentions }
}
