package meeting

func init() {
	goldenRecords["every-address"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, SpeechQueued{NewSpeech{ID: "s1", Speaker: "Tạ Văn Mẫu"}})
		r.do(AddressMarked{"s1"}, SpeechBegun{"s1"})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return AddressMarked{"s1"} })
	outcomeTable = append(outcomeTable, "address-marked/1 +")
	randomBodies["address-marked/1"] = func(d generator) Body { return AddressMarked{d.speech()} }
}
