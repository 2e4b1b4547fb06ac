IS_OWN = True
