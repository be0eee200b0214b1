package dialog

// WithTopic notes the ID of the thing that fm is about, so that a slide can show it. It returns fm.
func (fm *Form) WithTopic(id string) *Form {
	fm.topic = id
	return fm
}

// TopicOf returns the ID from [Form.WithTopic], or "" if d has none. d may be nil.
func TopicOf(d Dialog) string {
	if form := FormIn(d); form != nil {
		return form.topic
	}
	return ""
}
