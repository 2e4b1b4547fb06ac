-- The units that SKIP LOCKED can claim. A sale deletes the rows of its units.
CREATE TABLE locklab_units (
    product TEXT COLLATE "C" NOT NULL,
    -- The stock that was left in the product's row after the refill that added this unit.
    reserve BIGINT NOT NULL,
    -- Numbers the units of a product since its reset, as `sold` numbers its other sales.
    unit    BIGINT NOT NULL,
    PRIMARY KEY (product, reserve, unit)
);
