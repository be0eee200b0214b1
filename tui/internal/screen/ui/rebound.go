package ui

// ReboundKeys returns the keys whose action in before is not their action in after.
func ReboundKeys(before, after []Action) (keys []string) {
	for _, act := range before {
		for _, key := range act.Keys {
			was, _ := FindAction(before, key)
			if is, _ := FindAction(after, key); is.Label() != was.Label() {
				keys = append(keys, key)
			}
		}
	}
	return keys
}
