IS_OWN = true
